package io.mpreg.engine.access;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.access.AccessEntry.Kind;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.StoredAccess;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.form.Form;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All stored rules, limits and blocks. They are one definition of the registry, so that each change
 * is checked against all others and takes effect at once.
 *
 * @param entries sorted by their keys
 */
record AccessBook(List<AccessEntry> entries) {
    static final String KEY = "rules";

    /** The kind of the definition. Of two entries that were made apart, the later one stays. */
    static final DefinitionKind KIND =
            new DefinitionKind(
                    "access",
                    (present, arriving) -> of(present).mergedWith(of(arriving).entries).toBytes());

    /** The limit of rules, of limits and of blocks. */
    static final int MAX_ENTRIES = 1_000;

    /**
     * The limit of their JSON. Two merged books and their removals fit into one change of the
     * registry.
     */
    static final int MAX_BYTES = 320 << 10;

    private static final int MAX_REMOVALS = 200;
    private static final AccessBook EMPTY = new AccessBook(List.of());
    private static final Form<AccessBook> FORM = Form.of(AccessBook.class);
    private static final Comparator<AccessEntry> AGE =
            Comparator.comparingLong(AccessEntry::changed).thenComparing(AccessEntry::toString);

    static AccessBook of(Optional<Definition> stored) {
        return stored.map(AccessBook::of).orElse(EMPTY);
    }

    private static AccessBook of(Definition stored) {
        return FORM.fromBytes(stored.value());
    }

    byte[] toBytes() {
        return FORM.toBytes(this);
    }

    Stream<AccessEntry> living() {
        return entries.stream().filter(entry -> !entry.removed());
    }

    Stream<AccessEntry> living(Kind kind) {
        return living().filter(entry -> entry.kind() == kind);
    }

    /** Returns those of some entries and removals that would change the book. */
    List<AccessEntry> news(Collection<AccessEntry> wanted) {
        Map<String, AccessEntry> present =
                living().collect(Collectors.toMap(AccessEntry::key, entry -> entry));
        return wanted.stream()
                .filter(
                        entry ->
                                present.containsKey(entry.key())
                                        ? !present.get(entry.key()).saysTheSame(entry)
                                        : !entry.removed())
                .toList();
    }

    /** Returns the time of the last change; 0 if there was none. */
    long changed() {
        return entries.stream().mapToLong(AccessEntry::changed).max().orElse(0);
    }

    /** Returns the book after a user's changes, whatever the clocks of the earlier ones showed. */
    AccessBook with(List<AccessEntry> changes, String user, long now) {
        long time = Math.max(now, changed() + 1);
        return mergedWith(changes.stream().map(entry -> entry.madeBy(user, time)).toList());
    }

    private AccessBook mergedWith(List<AccessEntry> others) {
        Map<String, AccessEntry> all =
                Stream.concat(entries.stream(), others.stream())
                        .collect(
                                Collectors.toMap(
                                        AccessEntry::key,
                                        entry -> entry,
                                        BinaryOperator.maxBy(AGE),
                                        TreeMap::new));
        all.values().stream()
                .filter(AccessEntry::removed)
                .sorted(AGE.reversed())
                .skip(MAX_REMOVALS)
                .toList()
                .forEach(old -> all.remove(old.key()));
        return new AccessBook(List.copyOf(all.values()));
    }

    /** Refuses a book that has too many entries of a kind, or too much text. */
    void checkSize(Kind grown) {
        if (living(grown).count() > MAX_ENTRIES
                || new AccessBook(living().toList()).toBytes().length > MAX_BYTES) {
            throw MpregException.of(
                    ErrorCode.LIMIT_REACHED,
                    "a cluster stores at most "
                            + MAX_ENTRIES
                            + " each of rules, limits and blocks, in "
                            + (MAX_BYTES >> 10)
                            + " KiB together; remove some, or join rules",
                    Map.of("limit", MAX_ENTRIES, "limitBytes", MAX_BYTES));
        }
    }

    /** Returns the book as the gate takes it. */
    StoredAccess access(List<String> roles) {
        return new StoredAccess(
                living(Kind.RULE).flatMap(entry -> rule(entry, roles).stream()).toList(),
                living(Kind.LIMIT)
                        .collect(
                                Collectors.toMap(
                                        entry -> Caller.folded(entry.name()),
                                        AccessEntry::perSecond)),
                living(Kind.BLOCK)
                        .map(entry -> Caller.folded(entry.name()))
                        .collect(Collectors.toSet()));
    }

    /** Reads a stored rule; empty if it is in the grammar of a later release. */
    static Optional<PermissionRule> rule(AccessEntry entry, List<String> roles) {
        return new RuleParser(entry.text(), roles, problem -> {}, true).rule(entry.name());
    }
}
