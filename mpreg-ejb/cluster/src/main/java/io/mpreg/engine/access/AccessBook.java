package io.mpreg.engine.access;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.access.AccessEntry.Kind;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.RoleNames;
import io.mpreg.engine.gate.StoredAccess;
import io.mpreg.engine.gate.Subject;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.Form;
import java.util.Collection;
import java.util.Collections;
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

    static final DefinitionKind KIND = new DefinitionKind("access", AccessBook::merge);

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

    /* Of two changes of one book the later one stays. Books without a common id have no common past. */
    private static byte[] merge(Definition present, Definition arriving) {
        AccessBook book = of(present);
        List<AccessEntry> others = of(arriving).entries;
        return book.mergedWith(
                        Collections.disjoint(present.ids(), arriving.ids())
                                ? book.adopted(others)
                                : others)
                .toBytes();
    }

    /**
     * Returns the entries of an unrelated book in a form that only adds to this one, since their
     * authors have never seen it. The winner of a shared key gets the later time, so that it also
     * wins if the merge is repeated.
     */
    private List<AccessEntry> adopted(List<AccessEntry> foreign) {
        Map<String, AccessEntry> own =
                entries.stream().collect(Collectors.toMap(AccessEntry::key, entry -> entry));
        return foreign.stream()
                .map(
                        other -> {
                            AccessEntry mine = own.get(other.key());
                            if (mine == null) {
                                return other;
                            }
                            return mine.removed() ? other.laterThan(mine) : mine.laterThan(other);
                        })
                .toList();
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
    StoredAccess access(AccessSettings configured) {
        return new StoredAccess(
                living(Kind.RULE)
                        .map(
                                entry ->
                                        rule(entry, configured.roles())
                                                .orElseGet(
                                                        () ->
                                                                denialOfAll(
                                                                        entry.name(),
                                                                        configured.secured())))
                        .toList(),
                living(Kind.LIMIT)
                        .collect(
                                Collectors.toMap(
                                        entry -> Caller.folded(entry.name()),
                                        AccessEntry::perSecond)),
                living(Kind.BLOCK)
                        .map(entry -> Caller.folded(entry.name()))
                        .collect(Collectors.toSet()));
    }

    /**
     * Returns the substitute for an unreadable rule. That rule may restrict anything, even if it
     * allows, so only the rights to remove it remain.
     */
    private static PermissionRule denialOfAll(String name, boolean secured) {
        return new PermissionRule(
                name,
                false,
                Stream.of(Action.values())
                        .filter(
                                action ->
                                        secured
                                                || (action != Action.MONITOR
                                                        && action != Action.TRANSPORT))
                        .toList(),
                List.of(TopicPattern.of("#")),
                List.of(new Subject(Subject.Kind.EVERYONE, "")),
                List.of(new Subject(Subject.Kind.ROLE, RoleNames.ADMIN)));
    }

    /** Reads a stored rule; empty if it is in the grammar of a later release. */
    static Optional<PermissionRule> rule(AccessEntry entry, List<String> roles) {
        return new RuleParser(entry.text(), roles, problem -> {}, true).rule(entry.name());
    }
}
