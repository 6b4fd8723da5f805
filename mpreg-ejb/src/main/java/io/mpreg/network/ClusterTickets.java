package io.mpreg.network;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Tickets;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tickets that every member of a cluster accepts. A member's ticket ends in a dot and its node id.
 * Only that member keeps the ticket, and the others ask it, so a ticket is used once in the whole
 * cluster.
 *
 * <p><b>Bounds.</b> A limited number of threads wait for other members. A further one fails at once
 * and leaves its ticket unused.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #redeem} blocks.
 */
public final class ClusterTickets {

    /* A user's expiry is the token issuer's time, which each node compares with its own clock. */
    private static final MemberQuestion<String, Optional<User>> REDEEM =
            MemberQuestion.of(
                            FrameType.TICKET_REDEEM,
                            BodyCodec.of(FieldTypes.TEXT),
                            BodyCodec.of(Form.exact(User.class).build().optional()))
                    .in(Lane.CONTROL)
                    .within(Duration.ofSeconds(2));

    private static final Pattern OF_A_MEMBER =
            Pattern.compile("(?<secret>[\\w-]{1,64})\\.(?<node>[\\w-]{1,64})");

    private final Tickets<User> own;
    private final Optional<Cluster> cluster;
    private final String suffix;
    private final Semaphore waiting;
    private final LongAdder unchecked = new LongAdder();

    /**
     * Creates the tickets of a node, and answers the other members from now on.
     *
     * @param cluster empty for a node that is alone
     * @param maxWaiting the number of threads that may wait for other members at a time
     */
    public ClusterTickets(Tickets<User> own, Optional<Cluster> cluster, int maxWaiting) {
        this.own = own;
        this.cluster = cluster;
        this.suffix = cluster.map(members -> "." + members.self().node()).orElse("");
        this.waiting = new Semaphore(maxWaiting);
        cluster.ifPresent(
                members -> members.questions().answer(REDEEM, Runnable::run, own::redeem));
    }

    public String issue(User user) {
        return own.issue(user, user.name()) + suffix;
    }

    /**
     * Returns a ticket without its node id, which only {@link #redeemOwn} of its issuer takes. The
     * ticket of a redirect to TCP can have no dot.
     */
    public static String forIssuer(String ticket) {
        return ticket.split("\\.", 2)[0];
    }

    public Duration lifetime() {
        return own.settings().lifetime();
    }

    public Optional<User> redeemOwn(String ticket) {
        return own.redeem(
                ticket.endsWith(suffix)
                        ? ticket.substring(0, ticket.length() - suffix.length())
                        : ticket);
    }

    public Optional<User> redeem(String ticket) {
        Matcher parts = OF_A_MEMBER.matcher(ticket);
        Optional<Member> issuer =
                cluster.filter(members -> parts.matches() && !ticket.endsWith(suffix))
                        .flatMap(members -> members.member(parts.group("node")));
        return issuer.isPresent()
                ? ask(cluster.orElseThrow().questions(), issuer.get(), parts.group("secret"))
                : redeemOwn(ticket);
    }

    /** Returns the number of tickets whose issuer was not asked or did not answer. */
    public long unchecked() {
        return unchecked.sum();
    }

    private Optional<User> ask(Questions questions, Member issuer, String secret) {
        if (!waiting.tryAcquire()) {
            throw notChecked("too many handshakes wait for other nodes");
        }
        try {
            return questions.await(questions.ask(issuer, REDEEM, secret));
        } catch (MpregException e) {
            throw notChecked("node " + issuer.node() + ", which issued it, did not answer");
        } finally {
            waiting.release();
        }
    }

    private MpregException notChecked(String cause) {
        unchecked.increment();
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the ticket could not be checked: " + cause + "; try again with a new ticket");
    }
}
