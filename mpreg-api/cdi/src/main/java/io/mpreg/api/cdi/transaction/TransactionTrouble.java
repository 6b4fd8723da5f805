package io.mpreg.api.cdi.transaction;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.spi.FailureText;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The failures that a method has only because MPREG has begun a transaction around it, and their
 * texts. Its author has not written that transaction, and the servers' exceptions do not name it.
 * Each text has the event and the remedy within the 200 characters that an alert keeps.
 *
 * <p>The servers give most of these failures no type or code of their own, so their messages
 * decide. A failure that is not recognised keeps its message.
 */
enum TransactionTrouble {
    MARKED(
            "was marked for rollback; use REQUIRES_NEW on the beans that it calls, or @MpregTransactions(IGNORE)",
            "An exception of JPA, of a @Transactional bean or of an EJB marks it even if the method catches that, and so does setRollbackOnly"),
    TIMED_OUT(
            "has timed out after {time}; raise {limit}, or use @MpregTransactions(IGNORE)",
            "A REQUIRES_NEW bean that needs a row which the method has locked waits for this timeout. On Open Liberty, propogatedOrBMTTranLifetimeTimeout can shorten it"),
    ABORTED(
            "was aborted by the database; catch SQL errors only around a savepoint or a REQUIRES_NEW bean",
            "PostgreSQL aborts a transaction at its first failed statement, and other databases roll back at a deadlock. After a statement that commits, such as TRUNCATE, another try may have taken the message over"),
    NEVER(
            "forbids calling a NEVER bean; call that from a NOT_SUPPORTED bean, or use @MpregTransactions(IGNORE)",
            ""),
    NESTED(
            "forbids UserTransaction.begin; replace begin and commit by @Transactional, or use @MpregTransactions(IGNORE)",
            "A bean with @Transactional joins that transaction, and one that is called from a NOT_SUPPORTED bean can begin its own"),
    CONNECTION_CONTROL(
            "forbids a commit or rollback by JDBC; remove that call, or use @MpregTransactions(IGNORE)",
            "The same holds for setAutoCommit, and for a resource-local EntityManager on a JTA data source"),
    NEEDS_NO_TRANSACTION(
            "forbids this statement or setting; use a NOT_SUPPORTED bean for it, or @MpregTransactions(IGNORE)",
            "With an inbox, the transaction has run a statement before the method begins, so set an isolation level on the data source"),
    SECOND_DATA_SOURCE(
            "cannot take a second data source; use that in a REQUIRES_NEW bean, or make both XA",
            "With an inbox, the transaction has a connection of mpreg.client.outbox before the method begins. Another user or isolation level needs a second connection too. WildFly reports a broken connection in the same way"),
    OWN_LOCK(
            "may lock a row that a REQUIRES_NEW bean needs; let only one change it, or use @MpregTransactions(IGNORE)",
            "The method's locks last until it has returned"),
    COMMIT(
            "could not commit; flush in the method to catch this: {cause}",
            "JPA writes its changes at the commit, after the method has returned");

    /** The state of a transaction at a failure. */
    enum State {
        ACTIVE,
        MARKED,
        TIMED_OUT,
        COMMITTING
    }

    /** The message with which {@link Jta} refuses to commit a transaction that is not active. */
    static final String DOOMED = "MPREG's transaction is marked for rollback";

    /** The same for a transaction whose work the database no longer has. */
    static final String UNDONE = "the database has aborted MPREG's transaction";

    private static final System.Logger LOG = System.getLogger(ConsumerTransaction.class.getName());

    private static final String OWN = "MPREG's own transaction around the whole ";

    private static final String PRICE_OF_IGNORE =
            "With IGNORE, MPREG keeps no record of the call, so a redelivery or another try can repeat its work";

    /** The classes whose messages count. The application's own may have the same words. */
    private static final Pattern SERVER =
            Pattern.compile(
                    "(com\\.(ibm|arjuna)|org\\.(jboss|wildfly|hibernate|eclipse\\.persistence)|io\\.(openliberty|agroal|mpreg\\.api))\\..*");

    private static final Pattern NOT_ACTIVE =
            Pattern.compile(
                    "(?i)^jakarta\\.\\S*(Rollback|TransactionRequired)Exception|marked (for )?rollback|rollback.?only|transaction (is not active|cannot proceed|has timed out)|no (active )?transaction|ARJUNA0160(51|63|64|81|82|83)|IJ031070");
    private static final Pattern NEVER_BEAN =
            Pattern.compile(
                    "^jakarta\\.transaction\\.InvalidTransactionException|TX_NEVER|WFLYEJB0063");
    private static final Pattern CONTROL =
            Pattern.compile(
                    "(?i)DSRA9350E|IJ0310(17|19|2[0-2])|(commit|rollback) .*(enlisted|part (in|of) (a )?transaction)");
    private static final Pattern SETTING =
            Pattern.compile("DSRA9250E|IJ031018|read-only state while enlisted");
    private static final Pattern NOT_ENLISTED =
            Pattern.compile(
                    "(?i)(failed|unable) to enlist|was not enlisted|IJ000461|J2CA0030E|WTRN006[23]E|one.phase capab|1PC");
    private static final Pattern LOCK_TIMEOUT = Pattern.compile("(?i)lock.*time|time.*lock");
    private static final Pattern REQUIRES_NEW = Pattern.compile("[rR]equiresNew");

    /** The SQL standard's states for an open and a wrongly ended transaction, and that of XA. */
    private static final Pattern IN_TRANSACTION = Pattern.compile("25001|2D...|XAE07");

    private static final String IN_FAILED_TRANSACTION = "25P02";

    private final String event;
    private final String background;

    TransactionTrouble(String event, String background) {
        this.event = event;
        this.background = background;
    }

    /** Gives a failure a {@link FailureText} if MPREG's transaction has caused it. */
    static void diagnose(
            Exception failure, State state, DurableKind kind, Method method, Duration timeout) {
        of(failure, state)
                .map(trouble -> trouble.text(kind, method, timeout, RootCause.describe(failure)))
                .ifPresent(text -> FailureText.attach(failure, text));
    }

    /** Logs a call that is left out, because MPREG's row says that it has happened. */
    static void logSkip(DurableKind kind, Method method, String work) {
        boolean step = kind == DurableKind.STEP || kind == DurableKind.COMPENSATION;
        LOG.log(
                System.Logger.Level.INFO,
                "MPREG skips the {0} for {1}, because {2} has the row of an earlier try; to repeat the work, {3}, or use @MpregTransactions(IGNORE)",
                kind.describe(method),
                work,
                step ? "MPREG_STEP" : "MPREG_INBOX",
                step ? "start a new workflow" : "send a new message");
    }

    /** Logs a call for a message of which an earlier try has committed a part. */
    static void logEarlyCommit(DurableKind kind, Method method, Ulid message) {
        LOG.log(
                System.Logger.Level.WARNING,
                OWN
                        + kind.describe(method)
                        + " was committed early, as by TRUNCATE, DDL, COMMIT or a procedure; use DELETE, or a NOT_SUPPORTED bean for that statement. The try for message "
                        + message
                        + " has not finished, so the method runs again, and repeats the work and the sends before that statement");
    }

    private static Optional<TransactionTrouble> of(Exception failure, State state) {
        List<Throwable> causes = RootCause.chain(failure);
        List<String> states = Outage.sqlStates(failure);
        Throwable root = causes.getLast();
        TransactionTrouble found = null;
        if (causes.stream().anyMatch(MpregConfigException.class::isInstance)) {
            // It has a remedy of its own.
            return Optional.empty();
        } else if (state == State.TIMED_OUT) {
            // The server has closed the connection, so any statement fails in a way of its own.
            found = !states.isEmpty() || says(causes, NOT_ACTIVE) ? TIMED_OUT : null;
        } else if (UNDONE.equals(root.getMessage()) || states.contains(IN_FAILED_TRANSACTION)) {
            found = ABORTED;
        } else if (Jta.isNesting(failure)) {
            found = NESTED;
        } else if (says(causes, NEVER_BEAN)) {
            found = NEVER;
        } else if (says(causes, CONTROL)) {
            found = CONNECTION_CONTROL;
        } else if (says(causes, SETTING)
                || states.stream().anyMatch(IN_TRANSACTION.asMatchPredicate())) {
            found = NEEDS_NO_TRANSACTION;
        } else if (state == State.MARKED && says(List.of(root), NOT_ACTIVE)) {
            found = MARKED;
        } else if (states.stream().anyMatch(one -> one.startsWith("08"))) {
            // A server also fails to enlist or commit a connection that has broken.
            return Optional.empty();
        } else if (!states.isEmpty() && says(causes, NOT_ENLISTED)) {
            found = SECOND_DATA_SOURCE;
        } else if (!states.isEmpty() && isLockTimeoutInNewTransaction(root)) {
            found = OWN_LOCK;
        } else if (state == State.COMMITTING
                && Outage.of(failure) == Outage.NONE
                && causes.stream().noneMatch(MpregException.class::isInstance)) {
            found = COMMIT;
        }
        return Optional.ofNullable(found);
    }

    private static boolean says(List<Throwable> causes, Pattern words) {
        return causes.stream()
                .anyMatch(cause -> words.matcher(cause.toString()).find() && isOfServer(cause));
    }

    private static boolean isOfServer(Throwable cause) {
        return Stream.of(cause.getStackTrace())
                .limit(1)
                .anyMatch(frame -> SERVER.matcher(frame.getClassName()).matches());
    }

    /* The server's interceptor is on the stack of the statement. */
    private static boolean isLockTimeoutInNewTransaction(Throwable root) {
        return LOCK_TIMEOUT.matcher(String.valueOf(root.getMessage())).find()
                && Stream.of(root.getStackTrace())
                        .anyMatch(frame -> REQUIRES_NEW.matcher(frame.toString()).find());
    }

    private String text(DurableKind kind, Method method, Duration timeout, String cause) {
        String first =
                OWN
                        + kind.describe(method)
                        + " "
                        + event.replace(
                                        "{time}",
                                        timeout.toString().substring(2).toLowerCase(Locale.ROOT))
                                .replace("{limit}", kind.limit())
                                .replace("{cause}", cause);
        boolean addsCause = this != COMMIT && !cause.equals(DOOMED) && !cause.equals(UNDONE);
        return String.join(
                ". ",
                Stream.of(
                                first,
                                addsCause ? "The failure: " + cause.replaceFirst("\\.$", "") : "",
                                background,
                                event.contains("IGNORE") ? PRICE_OF_IGNORE : "")
                        .filter(part -> !part.isEmpty())
                        .toList());
    }
}
