/** Groups log lines into templates with stable ids. */
@NullMarked
package dev.attune.signals.template;

import org.jspecify.annotations.NullMarked;
