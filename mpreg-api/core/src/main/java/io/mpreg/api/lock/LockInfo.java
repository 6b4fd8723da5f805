package io.mpreg.api.lock;

/**
 * A lock that is held.
 *
 * @param holder the user or application that holds it
 * @param node the node through which it was acquired
 * @param waiting the number of requests that wait for it
 * @since 0.3
 */
public record LockInfo(String lock, String holder, String node, long fence, int waiting) {}
