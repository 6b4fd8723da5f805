package io.mpreg.faults.once;

import io.mpreg.history.AuditResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The names that a flow has used, each with its audit. Two are in use: a lasting one meets every
 * fault, and a young one has few uncertain operations, which could excuse a wrong answer.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AuditedNames<A> {
    /** A name and its audit. */
    record Named<A>(String name, A audit) {}

    private final String prefix;
    private final Supplier<A> audits;
    private final List<Named<A>> all = new ArrayList<>();

    /** The time at which the last successful operation on each name began. */
    private final Map<String, Long> successes = new HashMap<>();

    private Named<A> lasting;
    private Named<A> young;

    AuditedNames(String prefix, Supplier<A> audits) {
        this.prefix = prefix;
        this.audits = audits;
        lasting = add();
        young = add();
    }

    private Named<A> add() {
        Named<A> fresh = new Named<>(prefix + "." + all.size(), audits.get());
        all.add(fresh);
        return fresh;
    }

    synchronized Named<A> pick(Random random) {
        return random.nextBoolean() ? lasting : young;
    }

    synchronized Named<A> young() {
        return young;
    }

    synchronized void replaceYoung() {
        young = add();
    }

    synchronized void replaceBoth() {
        lasting = add();
        young = add();
    }

    /** Records the success of an operation that began at a time. */
    synchronized void succeeded(Named<A> named, long beganNanos) {
        successes.merge(named.name, beganNanos, (one, other) -> one - other > 0 ? one : other);
    }

    /** Returns the names in use on which no operation that began after a time has succeeded. */
    synchronized List<String> stalledSince(long nanoTime) {
        return Stream.of(lasting.name, young.name)
                .filter(name -> successes.getOrDefault(name, nanoTime) - nanoTime <= 0)
                .toList();
    }

    synchronized List<Named<A>> all() {
        return List.copyOf(all);
    }

    Map<String, AuditResult> check(Function<A, AuditResult> check) {
        Map<String, AuditResult> results = new LinkedHashMap<>();
        all().forEach(named -> results.put(named.name, check.apply(named.audit)));
        return results;
    }
}
