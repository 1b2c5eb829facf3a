/**
 * Randomness of a run: seeded, one named stream per purpose. Nothing else in the project makes a random generator. Start at
 * {@link dev.longhaul.chaos.random.Streams}.
 */
package dev.longhaul.chaos.random;
