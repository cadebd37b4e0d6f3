/**
 * The model test: random sequences of commands must do the same in the product and in a reference model.
 *
 * <ul>
 *   <li>{@code StepGenerator} makes a sequence of {@code Step}s, {@code SequenceRunner} runs it, and {@code Shrinker} shortens a failing one.
 *   <li>{@code ReferenceModel} predicts each step, from {@code Layers}, {@code KeyOrder} and the models of writes, rules, undos and the source.
 *   <li>{@code ProductDriver} runs each step on an {@code InMemoryNode}, and {@code ProductObserver} reads its effect.
 *   <li>{@code StepChecker} compares the two.
 * </ul>
 */
package dev.attune.e2e.model;
