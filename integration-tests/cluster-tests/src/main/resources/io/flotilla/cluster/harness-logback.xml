<!-- Logging of the harness itself. Its clients' retries are expected and are not shown. -->
<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{24} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Kafka's consumers log an error when they are removed from their group, which is expected here. -->
  <logger name="org.apache.kafka" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
