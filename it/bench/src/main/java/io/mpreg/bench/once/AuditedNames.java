package io.mpreg.bench.once;

import io.mpreg.history.AuditResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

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

    synchronized List<Named<A>> all() {
        return List.copyOf(all);
    }

    Map<String, AuditResult> check(Function<A, AuditResult> check) {
        Map<String, AuditResult> results = new LinkedHashMap<>();
        all().forEach(named -> results.put(named.name, check.apply(named.audit)));
        return results;
    }
}
