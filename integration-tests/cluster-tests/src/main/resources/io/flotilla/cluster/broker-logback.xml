<!-- What broker processes of a test cluster print, into a log file each. -->
<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <filter class="io.flotilla.broker.logging.AbsentPeerFilter"/>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX,UTC} %-5level [%thread] %logger{24} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.ratis" level="WARN"/>
  <!-- Votes and leaders, for suites that judge elections by them. -->
  <logger name="org.apache.ratis.server.RaftServer$Division" level="${flotilla.elections.level:-WARN}"/>
  <!-- Purges of Raft logs, which the pairs suite waits for. -->
  <logger name="io.flotilla.raftlog.raft.ratis.Checkpointer" level="DEBUG"/>
  <logger name="io.grpc" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <logger name="org.apache.hc" level="OFF"/>
  <logger name="software.amazon.awssdk" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
