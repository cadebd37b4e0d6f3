/** Runs tasks in order or independently, and lets blocking code wait for futures. */
@NullMarked
package dev.attune.services.base.concurrent;

import org.jspecify.annotations.NullMarked;
