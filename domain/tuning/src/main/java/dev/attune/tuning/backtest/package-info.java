/** Backtests a policy on recorded metrics. */
@NullMarked
package dev.attune.tuning.backtest;

import org.jspecify.annotations.NullMarked;
