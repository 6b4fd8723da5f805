package io.mpreg.api.edition;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Compatibility;
import java.util.List;
import java.util.Locale;

/**
 * An option whose default depends on the edition. Each constant has its defaults in 0.2, 0.3, 0.4,
 * 0.5 and 0.6, and its {@link #key} sets it in any edition.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.5
 */
public enum EditionOption {
    // The manual's page of editions is rendered from this table. A released column never changes.

    /**
     * With {@code JOIN}, the injected client's operations wait for the commit of the caller's JTA
     * transaction, and consumers run in one. With {@code WARN} or {@code IGNORE}, only a {@code
     * Sender} waits.
     */
    TRANSACTIONS(List.of("WARN", "JOIN", "IGNORE"), "WARN", "WARN", "WARN", "JOIN", "JOIN"),
    /**
     * With {@code JOIN}, a function by topic and a shared persistent subscriber handle a guaranteed
     * message in a transaction with the inbox, as a consumer does. A step of a workflow and its
     * compensation have a transaction and a row. If false, only consumers and scheduled methods
     * have a transaction.
     */
    DURABLE_TRANSACTIONS(false, false, false, true, true),
    /**
     * The failures within a receiver's method that cost no attempt. With {@code OUTAGES}, the
     * receiver waits for an absent database, EJB or node. With {@code ALL}, a single message also
     * waits for the breaker of another bean or a full queue. With {@code NONE}, each failure costs
     * an attempt.
     */
    FREE_FAILURES(List.of("OUTAGES", "ALL", "NONE"), "OUTAGES", "OUTAGES", "ALL", "NONE", "NONE"),

    /**
     * The sends of a failed try of {@code @Retry} are taken out of the caller's transaction if
     * another try or a fallback follows, with a warning. If false, they commit or roll back with
     * the try's rows.
     */
    RETRY_WITHDRAWS(false, false, true, false, false),

    /**
     * A failed message gets 20 tries, with pauses that grow over a day, unless its queue's {@code
     * maxRetries} was set. If false, it gets the queue's four tries in about 8 s, and a persistent
     * subscriber or function by topic gets one.
     */
    LONG_RETRIES(false, false, false, true, true),

    /**
     * Only a refusal, a cancellation, a deadline or an expired wait makes a workflow fail or undoes
     * it. A step that fails otherwise gets 20 tries over a day, or those of its {@code retry}, and
     * then waits for an operator. If false, a step's last failure undoes its saga, and it has one
     * try by default. The starter's value counts.
     */
    UNDO_ON_PURPOSE(false, false, false, true, true),

    /**
     * {@code Retry.on} also matches the causes of a function's exception. If false, it matches only
     * the exception itself. The provider's value counts.
     */
    RETRY_CAUSES(false, false, false, true, true),

    /**
     * The persistent names, consumer groups and functions by topic of annotated methods and
     * channels, and the durable subscriptions of message-driven beans, stay while their application
     * is away, and become orphans when it runs without them. If false, they are treated like those
     * that code registers.
     */
    DECLARED_RECEIVERS(false, false, false, true, true),

    /**
     * The archives {@code shop-1.0.war} and {@code shop-1.1.war} are one application, {@code shop},
     * which takes over the durable names, outbox rows and rules of all its versions. If false, each
     * archive name is an application of its own.
     */
    VERSIONLESS_NAME(false, false, false, true, true),

    /**
     * Receivers stay held while an observer of {@code Startup} polls or waits within a library,
     * unless it has sent to them. If false, they run after a second of that, because it may be
     * waiting for them.
     */
    HOLD_WHILE_POLLING(false, false, false, true, true),

    /**
     * A signal that a consumer, subscriber, function or step sends without an id gets one from its
     * message, so a repeated call does not signal twice. If false, each such signal is a new one.
     */
    SIGNAL_IDS(false, false, false, true, true),

    /**
     * A {@code cancel} in a joined transaction takes effect with the commit, and is kept for its
     * workflow as a signal is. If false, it acts at once, unless that transaction has started the
     * workflow.
     */
    CANCEL_JOINS(false, false, false, false, true),

    /**
     * {@code status}, {@code report}, {@code retry}, {@code skip} and {@code decide} wait up to two
     * seconds for a workflow whose start is in the application's outbox, and then fail. If false,
     * it is unknown until it has arrived.
     */
    STATUS_AWAITS_OUTBOX(false, false, false, false, true),

    /**
     * A workflow's result stays for its whole time, by default a week unless it has succeeded, and
     * a kind without room for more is refused. If false, only the id and the state stay beyond
     * {@code mpreg.rpc.durable-results}, and a kind without room loses its oldest ids.
     */
    KEEP_RESULTS(false, false, false, true, true),

    /**
     * A flow refuses a {@code field} whose name the codec cannot tell, and {@code GREATER} or
     * {@code LESS} for a field with a text format of its own. A flow that is never started is
     * logged as an error. If false, each of these is a warning.
     */
    STRICT_FLOWS(false, false, false, true, true),

    /**
     * Mistakes that misdirect or lose messages are refused: receivers whose types cannot be told
     * apart, a case without a method, a name with a missing part, a selector or a delay that can
     * never take effect. A result that a cache hit would change is not cached, and an {@code
     * Iterable} keeps its further members. If false, each of these is a warning.
     */
    STRICT_CHECKS(false, false, false, true, true),

    /**
     * A send or its commit fails if an entity would arrive without its generated id. If false, that
     * is a warning.
     */
    STRICT_ENTITIES(false, false, false, false, true),

    /**
     * On a secured node, only the provider's own application may call a function, unless it is
     * exported or a rule allows the call. If false, every client may. The provider's value counts.
     */
    PRIVATE_FUNCTIONS(false, false, false, true, true),

    /**
     * The test kit injects {@code @PersistenceContext} and {@code @PersistenceUnit}. If false, they
     * stay null.
     */
    TEST_PERSISTENCE(false, false, false, true, true),

    /**
     * In the test kit, a query outside a transaction detaches its entities, and a {@code
     * RESOURCE_LOCAL} unit has its own transactions. If false, such entities still load lazily, and
     * every unit joins JTA.
     */
    STRICT_TEST_PERSISTENCE(false, false, false, false, true),

    /**
     * An outbox row that waits for another server's row with its ordering key holds back only that
     * key. If false, the server's later rows for the same queue or topic wait too.
     */
    OUTBOX_PASSES_KEYS(false, false, false, false, true),

    /**
     * The plain publications in the outbox of a server that is down or cut off follow within
     * seconds, so a subscriber may get one twice. If false, they wait for {@code
     * mpreg.client.outbox-takeover}.
     */
    OUTBOX_TAKES_PLAIN(false, false, false, false, true),

    /**
     * If a durable method runs again for a message or step, and sends the same again, the inbox of
     * the receiver takes only one of the two. That costs the receiver a second row for each message
     * of such a method. If false, both take effect.
     */
    REPEAT_IDS(false, false, false, false, true),

    /**
     * A call that begins a {@code UserTransaction} within MPREG's transaction fails like any other.
     * If false, its method runs without transaction and inbox from then on, and raises the alert
     * {@code no_transaction}.
     */
    KEEP_TRANSACTION(false, false, false, false, true),

    /**
     * A workflow that stops settles a step in doubt with {@code @MpregTouches} by its row, also if
     * it has a compensation. If false, such a step is called until it returns or refuses. The
     * provider's value counts.
     */
    ROW_SETTLES(false, false, false, false, true),

    /**
     * A message that a persistent subscriber has rejected four times gets its last try when the
     * messages behind it have nearly filled the name. If false, it gets all its tries, and the full
     * name refuses publications for all receivers meanwhile.
     */
    SET_ASIDE(false, false, false, false, true),

    /**
     * If a queue's {@code maxRetries} is 19 or more, a consumer's pauses grow up to {@code
     * mpreg.queue.long-backoff}, so that more tries never end sooner than the default 20. If false,
     * they grow up to 5 minutes.
     */
    LONG_PAUSES(false, false, false, false, true),

    /**
     * A receiver that the application has declared stays an orphan until it is declared again. If
     * false, a consumer that reads it for about a minute adopts it as an undeclared one.
     */
    ORPHANS_STAY(false, false, false, false, true),

    /**
     * A record that is sent as a signal is written with its null fields, so that the wait for an
     * earlier version of its type takes it. A condition finds that such a field exists. If false,
     * the codec may leave them out, and a version with a new field is then refused.
     */
    SIGNAL_NULLS(false, false, false, false, true),

    /**
     * A workflow is refused if one of its steps can never run, because it needs conditions that
     * exclude each other. If false, the log has a warning, and the step is skipped.
     */
    NO_DEAD_STEPS(false, false, false, false, true),

    /**
     * A value in the topic of a {@code Sender} keeps its vowel, tone and accent marks, so that a
     * pattern with the same word matches. If false, they are escaped as in a cache key, with a
     * warning.
     */
    TOPIC_MARKS(false, false, false, false, true),

    /**
     * In a script, {@code mpreg check} leaves the alerts that a cause explains out of its line. If
     * false, they follow the cause. A terminal never shows them there.
     */
    CHECK_FOLDS(false, false, false, false, true),

    /**
     * A persistent name that has had no subscriber for a day becomes an orphan. If false, it
     * refuses guaranteed publications for as long as it is full.
     */
    NAMES_YIELD(true, true, false, false, false),

    /**
     * Consecutive steps of a workflow that wait for the same pattern need an event each. If false,
     * one event ends all their waits.
     */
    ONE_EVENT_EACH(false, false, true, true, true),

    /**
     * A workflow with a chosen id is refused unless its node can rule out that an absent node has
     * the id. If false, it is refused only if that node is known to have it, so an id that is
     * submitted on both sides of a partition runs twice.
     */
    STRICT_IDS(false, false, true, true, true),

    /**
     * A message that a JMS session rolls back waits for its queue's {@code backoff}, if you have
     * changed that. If false, it comes again at once, before later messages.
     */
    ROLLBACK_BACKOFF(false, false, true, true, true),

    /**
     * A message that fails the Bean Validation of a consumer's parameter is a dead letter at once.
     * If false, it is retried first.
     */
    VALIDATION_ABORTS(false, false, true, true, true),

    /**
     * A call whose argument fails the Bean Validation of a function's parameter is refused. If
     * false, it is a fault.
     */
    VALIDATION_REFUSES(false, false, false, true, true),

    /**
     * Placeholders are also expanded in the free text of annotations, such as selectors, groups,
     * durable names and descriptions. If false, that text is taken literally.
     */
    TEXT_PLACEHOLDERS(false, false, true, true, true),

    /**
     * The profile {@code dev} gives the application longer time limits, and fresh cached results
     * after a reload.
     */
    DEV_DEFAULTS(false, false, true, true, true),

    /**
     * The test kit has JTA and runs {@code @Transactional}. If false, a test's sends take effect at
     * once.
     */
    TEST_TRANSACTIONS(false, false, true, true, true),

    /**
     * On the command line, {@code -} is the standard input or output for {@code call}, {@code
     * backup}, {@code restore} and {@code --file}. If false, it is a string for {@code call}, and
     * otherwise the name of a file.
     */
    DASH_STREAMS(false, false, true, true, true),

    /**
     * The command line refuses a retention such as {@code 6M}, an import with an empty {@code
     * --only}, and an empty path. If false, they mean minutes, all sections, and the working
     * folder.
     */
    STRICT_COMMANDS(false, false, true, true, true),

    /** An exception of a receiver fails a test of the kit, unless the test expects it. */
    TEST_FAILURES(false, true, true, true, true),

    /**
     * An undecodable message waits for another version of the application. If false, it is a dead
     * letter at once, and a persistent subscriber skips it.
     */
    UNREADABLE_WAITS(false, true, true, true, true),

    /**
     * Payloads have {@code @type} for sealed types, a string for a {@code Currency}, and private
     * fields that have an accessor, and an unreadable type fails the deployment. If false, JSON-B
     * alone writes them.
     */
    TYPED_PAYLOADS(false, true, true, true, true),

    /**
     * A workflow's {@code timeout} limits each step, and a wait for an event counts from the
     * submission. If false, it limits all steps together, a wait counts from its step's turn, and a
     * leading wildcard also matches the node's events.
     */
    STEP_TIMEOUTS(false, true, true, true, true),

    /**
     * In Java, a map with {@code $event} and {@code type} among a call's arguments is a reference.
     * In {@code mpreg.js}, the arguments of {@code invoke} are always data. If false, that map is
     * data, and {@code invoke} resolves references.
     */
    TYPED_REFERENCES(false, true, true, true, true),

    /**
     * The delay and lifetime of a transactional message count from its send to the outbox, or from
     * the preparation. If false, they count from the relay or the commit.
     */
    TIMES_FROM_SEND(false, true, true, true, true),

    /**
     * An injected cache takes an entry of a changed type for a miss. If false, it converts the
     * entry as far as that fits.
     */
    CACHE_TYPE_CHECK(false, true, true, true, true),

    /**
     * A region {@code mpreg.guarded.x} belongs to one application. If false, it is open to all, and
     * is {@code mpreg-guarded.x} at the node.
     */
    GUARDED_REGIONS(false, true, true, true, true),

    /**
     * The spans of a call have the name of its function. If false, they are {@code call f} and
     * {@code execute f}, provided that the application shares the node's API classes.
     */
    PLAIN_SPAN_NAMES(false, true, true, true, true);

    private final String key = "mpreg.client." + name().toLowerCase(Locale.ROOT).replace('_', '-');

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> choices;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> defaults;

    EditionOption(boolean v2, boolean v3, boolean v4, boolean v5, boolean v6) {
        this(
                List.of("true", "false"),
                String.valueOf(v2),
                String.valueOf(v3),
                String.valueOf(v4),
                String.valueOf(v5),
                String.valueOf(v6));
    }

    EditionOption(List<String> choices, String v2, String v3, String v4, String v5, String v6) {
        this.choices = choices;
        this.defaults = List.of(v2, v3, v4, v5, v6);
    }

    /** Returns its configuration key, such as {@code mpreg.client.one-event-each}. */
    public String key() {
        return key;
    }

    /** Returns its default in an edition. */
    public String defaultIn(Compatibility release) {
        return defaults.get(Compatibility.oldestFirst().indexOf(release));
    }

    /** Returns the value that a text names, in any case of letters. */
    String parse(String text) {
        int last = choices.size() - 1;
        return choices.stream()
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(
                        () ->
                                MpregException.of(
                                        ErrorCode.BAD_CONFIGURATION,
                                        "%s is '%s', should be %s or %s"
                                                .formatted(
                                                        key(),
                                                        text,
                                                        String.join(", ", choices.subList(0, last)),
                                                        choices.get(last))));
    }
}
