<!-- Nodes are killed and disconnected on purpose, so nothing is logged. To examine one seed, set
     FLOTILLA_JAVA_OPTS=-Dflotilla.sim.level=INFO. -->
<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${flotilla.sim.level:-OFF}">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
