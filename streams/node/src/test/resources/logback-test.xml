<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n%ex{5}</pattern></encoder>
  </appender>
  <!-- The oracle drops thousands of records on purpose, and both engines warn of each. -->
  <logger name="io.ottla.streams.runtime" level="WARN"/>
  <root level="ERROR"><appender-ref ref="console"/></root>
</configuration>
