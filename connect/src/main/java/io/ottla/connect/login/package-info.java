/** Runs the SASL logins of the node's own clients in a child JVM if they need users' classes, which must not run in a broker. */
package io.ottla.connect.login;
