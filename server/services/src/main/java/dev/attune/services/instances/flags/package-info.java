/** The stored facts about feature flags: which applications use them, and which variants have done harm. The leader's autopilot writes them. */
@NullMarked
package dev.attune.services.instances.flags;

import org.jspecify.annotations.NullMarked;
