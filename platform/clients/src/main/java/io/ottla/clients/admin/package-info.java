/** An operator's tasks, done through Kafka's admin client. The command line and the console share them. */
package io.ottla.clients.admin;
