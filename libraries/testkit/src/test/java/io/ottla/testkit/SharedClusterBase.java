package io.ottla.testkit;

@OttlaTest(
        shared = true,
        topics = "inherited",
        settings = {"auto.create.topics.enable=false", "log.retention.hours=1"})
abstract class SharedClusterBase {}
