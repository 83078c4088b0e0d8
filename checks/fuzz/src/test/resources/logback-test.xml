<configuration>
  <!-- Damaged inputs are the rule here, and each would be a line. -->
  <root level="OFF"/>
</configuration>
