package io.mpreg.engine.access;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.access.AccessEntry.Kind;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules, limits and blocks as administrators read and change them.
 *
 * <p><b>Failure.</b> A refused change changes nothing. An error about one rule has its name in the
 * detail {@code rule}.
 *
 * <p><b>Threads.</b> Thread-safe. A change blocks until it is in force on all nodes that answer.
 */
public final class AccessRules implements AutoCloseable {
    /** The name on which {@link Action#MONITOR} shows the rules, limits and blocks. */
    public static final String LIST = "security.rules";

    /**
     * The result of a change.
     *
     * @param changed false if everything was as asked
     * @param created whether a rule, limit or block is new
     * @param provisional whether only this node has the change, until the registry has a leader
     *     again
     * @param unanswered the nodes that have not confirmed that it is in force
     */
    public record Outcome(
            boolean changed, boolean created, boolean provisional, List<String> unanswered) {}

    private final Gate gate;
    private final Registry registry;
    private final Clock clock;
    private final Enforcement enforcement;

    /** Puts the stored rules in force. Call it before the systems open and the cluster starts. */
    public AccessRules(Gate gate, Registry registry, Questions questions, Platform platform) {
        this.gate = gate;
        this.registry = registry;
        this.clock = platform.clock();
        this.enforcement = new Enforcement(gate, registry, questions, platform);
    }

    /** Returns whether a caller may change rules, limits and blocks. */
    public static boolean mayChange(Permissions caller) {
        return ChangeCheck.mayChange(caller);
    }

    /** Returns the rules of this node's configuration, then those of the registry. */
    public List<RuleInfo> rules(Permissions by) {
        return Stream.concat(
                        gate.configured().rules().stream().map(RuleInfo::configured),
                        read(by).living(Kind.RULE)
                                .map(entry -> RuleInfo.stored(entry, gate.configured())))
                .toList();
    }

    /** Returns the texts of the registry's rules by name. */
    public SortedMap<String, String> storedRules(Permissions by) {
        SortedMap<String, String> texts = new TreeMap<>();
        read(by).living(Kind.RULE).forEach(entry -> texts.put(entry.name(), entry.text()));
        return texts;
    }

    /** Returns the limits and blocks. */
    public List<AccessEntry> restrictions(Permissions by) {
        return read(by).living().filter(entry -> entry.kind() != Kind.RULE).toList();
    }

    private AccessBook read(Permissions by) {
        by.authorize(Action.MONITOR, LIST);
        return enforcement.book();
    }

    /** Throws what {@link #change} would throw now, and changes nothing. */
    public void check(Permissions by, Map<String, String> put, Set<String> remove) {
        var unused = next(by, read(by), entries(put, remove));
    }

    /**
     * Puts rules and removes others in one step. Absent names are ignored, and a caller who changes
     * nothing needs only the right to read.
     */
    public Outcome change(Permissions by, Map<String, String> put, Set<String> remove) {
        by.authorize(Action.MONITOR, LIST);
        return store(by, entries(put, remove));
    }

    private static List<AccessEntry> entries(Map<String, String> put, Set<String> remove) {
        return Stream.concat(
                        new TreeMap<>(put)
                                .entrySet().stream()
                                        .map(
                                                rule ->
                                                        AccessEntry.of(
                                                                Kind.RULE,
                                                                rule.getKey(),
                                                                rule.getValue().strip(),
                                                                0)),
                        remove.stream()
                                .filter(name -> !put.containsKey(name))
                                .map(name -> AccessEntry.removal(Kind.RULE, name)))
                .toList();
    }

    /** Adds a rule, or replaces the stored one of that name. */
    public Outcome put(Permissions by, String rule, String text) {
        return storeOne(by, AccessEntry.of(Kind.RULE, rule, text.strip(), 0));
    }

    /** Removes a stored rule, which must exist. */
    public Outcome remove(Permissions by, String rule) {
        Outcome outcome = storeOne(by, AccessEntry.removal(Kind.RULE, rule));
        if (!outcome.changed) {
            new ChangeCheck(gate, by).checkNotConfigured(rule);
        }
        return found(outcome, "rule", rule);
    }

    /** Limits the requests that a user makes on all nodes together, over connections and REST. */
    public Outcome limit(Permissions by, String user, long perSecond, String reason) {
        if (perSecond < 1 || perSecond > ChangeCheck.MAX_RATE) {
            throw MpregRequestException.field(
                    "perSecond", "it must be 1 to " + ChangeCheck.MAX_RATE + ", was " + perSecond);
        }
        return storeOne(by, AccessEntry.of(Kind.LIMIT, user, reason, (int) perSecond));
    }

    /** Lifts a user's limit, which must exist. */
    public Outcome unlimit(Permissions by, String user) {
        return found(storeOne(by, AccessEntry.removal(Kind.LIMIT, user)), "limit", user);
    }

    /** Ends a user's connections, and refuses everything that the user asks for. */
    public Outcome block(Permissions by, String user, String reason) {
        return storeOne(by, AccessEntry.of(Kind.BLOCK, user, reason, 0));
    }

    /** Lifts a user's block, which must exist. */
    public Outcome unblock(Permissions by, String user) {
        return found(storeOne(by, AccessEntry.removal(Kind.BLOCK, user)), "block", user);
    }

    private static Outcome found(Outcome removal, String kind, String name) {
        if (!removal.changed) {
            throw MpregRequestException.notFound(kind, name);
        }
        return removal;
    }

    private Outcome storeOne(Permissions by, AccessEntry entry) {
        new ChangeCheck(gate, by).authorize();
        return store(by, List.of(entry));
    }

    private Outcome store(Permissions by, List<AccessEntry> wanted) {
        Registry.Edit edit =
                present ->
                        next(by, AccessBook.of(present), wanted)
                                .map(AccessBook::toBytes)
                                .or(() -> present.map(Definition::value));
        Registry.Update update =
                registry.await(registry.update(AccessBook.KIND, AccessBook.KEY, edit));
        AccessBook before = AccessBook.of(update.before());
        Set<String> known = before.living().map(AccessEntry::key).collect(Collectors.toSet());
        return new Outcome(
                update.changed(),
                wanted.stream().anyMatch(entry -> !entry.removed() && !known.contains(entry.key())),
                enforcement.isProvisional(),
                enforcement.settle(before.changed() + (update.changed() ? 1 : 0)));
    }

    /** Returns the book after a change that has passed all checks; empty if it stays. */
    private Optional<AccessBook> next(Permissions by, AccessBook book, List<AccessEntry> wanted) {
        List<AccessEntry> changes = book.news(wanted);
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        ChangeCheck check = new ChangeCheck(gate, by);
        check.authorize();
        changes.forEach(check::validate);
        AccessBook next = book.with(changes, by.caller().principal(), clock.millis());
        check.checkStep(book, next, changes);
        return Optional.of(next);
    }

    @Override
    public void close() {
        enforcement.close();
    }
}
