package com.example;

import org.apache.kafka.common.config.provider.FileConfigProvider;

/** A config provider that is a plugin, as those for vaults are. */
public final class Vault extends FileConfigProvider {}
