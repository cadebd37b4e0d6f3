/** The chaos test's workload of users' writes: writers over REST, and SDK instances that vote on their values. */
@NullMarked
package dev.attune.e2e.campaign.writes;

import org.jspecify.annotations.NullMarked;
