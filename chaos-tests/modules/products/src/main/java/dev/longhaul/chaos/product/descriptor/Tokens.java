package dev.longhaul.chaos.product.descriptor;

/**
 * How a system gives out tokens, and withdraws them.
 *
 * @param grant at the node that leads; what it keeps, the others can name
 * @param use at any node: done is honoured, refused is not
 * @param revoke at the node that leads
 */
public record Tokens(SetUpStep grant, Operation use, SetUpStep revoke) {}
