<?xml version="1.0" encoding="UTF-8"?>
<!--
  Steps of the two modules that hold relocated classes of Ratis and Kafka. The name of ${relocation.stamp} contains the version
  of the library.
-->
<project name="relocation" xmlns:unless="ant:unless">
  <property name="out" value="${project.build.directory}"/>

  <target name="clean">
    <uptodate property="current" srcfile="${basedir}/pom.xml" targetfile="${relocation.stamp}"/>
    <delete includeemptydirs="true" quiet="true" unless:set="current">
      <fileset dir="${out}" includes="*.stamp *.jar classes/**"/>
    </delete>
  </target>

  <target name="unpack">
    <unzip src="${out}/relocated.jar" dest="${out}/classes"/>
    <!-- Dependent modules are compiled again only if these classes are newer than the start of the build. -->
    <touch>
      <fileset dir="${out}/classes"/>
    </touch>
    <touch file="${relocation.stamp}" verbose="false"/>
  </target>
</project>
