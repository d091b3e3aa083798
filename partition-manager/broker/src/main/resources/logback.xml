<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <filter class="io.flotilla.broker.logging.AbsentPeerFilter"/>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX,UTC} %-5level [%thread] %logger{1}: %msg%n</pattern>
    </encoder>
  </appender>

  <!-- Libraries speak up only when something is wrong. -->
  <logger name="io.grpc" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <logger name="org.apache.ratis" level="WARN"/>
  <logger name="org.rocksdb" level="WARN"/>

  <!-- These would log signed requests and session tokens. The archive reports their failures itself. -->
  <logger name="org.apache.hc" level="OFF"/>
  <logger name="software.amazon.awssdk" level="OFF"/>

  <root level="INFO">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
