package io.mpreg.api.cache;

/**
 * The result of a write.
 *
 * @param stored false if {@link PutOptions#ifAbsent()} kept an existing entry
 * @param version the version of the current entry
 * @since 0.1
 */
public record PutReceipt(boolean stored, long version) {}
