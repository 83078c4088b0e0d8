/** The tasks of an operator, which the command line and the console share. This package has what all tasks use. */
package io.ottla.admin;
