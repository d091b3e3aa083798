<?xml version="1.0" encoding="UTF-8"?>
<!-- The shell of Hadoop does not start without this file. -->
<configuration/>
