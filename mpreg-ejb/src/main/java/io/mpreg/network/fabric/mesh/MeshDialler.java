package io.mpreg.network.fabric.mesh;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.link.ReadingSocket;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.network.fabric.seed.SeedSource;
import io.mpreg.wire.text.LogText;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;

/**
 * The dialling side of the mesh: it asks the seed sources, and dials every address that is due on a
 * thread of its own.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; no method blocks.
 */
final class MeshDialler {
    private final MeshContext context;
    private final MeshLog log;
    private final PeerTable peers;
    private final AddressBook book;
    private final SeedSurvey survey;
    private final List<SeedSource> sources;
    private final DialledLink.Events events;
    private final Set<SeedSource> searching = ConcurrentHashMap.newKeySet();
    private final Set<DialledLink> links = ConcurrentHashMap.newKeySet();
    private volatile boolean enabled;

    MeshDialler(
            MeshContext context,
            MeshLog log,
            PeerTable peers,
            AddressBook book,
            SeedSurvey survey,
            List<SeedSource> sources,
            DialledLink.Events events) {
        this.context = context;
        this.log = log;
        this.peers = peers;
        this.book = book;
        this.survey = survey;
        this.sources = sources;
        this.events = events;
    }

    synchronized void enable(boolean on) {
        enabled = on;
    }

    boolean hasTriedAll() {
        return searching.isEmpty() && book.hasTriedAll();
    }

    void search() {
        for (SeedSource source : sources) {
            if (searching.add(source)) {
                context.threads().execute(() -> search(source));
            }
        }
    }

    private void search(SeedSource source) {
        try {
            List<Seed> seeds = context.policy().find(source);
            seeds.forEach(book::add);
            survey.listed(source, seeds);
            log.solved(source.toString(), source + " works now");
            dialDue();
        } catch (IOException | RuntimeException e) {
            log.warn(
                    source.toString(),
                    source
                            + " cannot be read; the node keeps trying: "
                            + LogText.of(e.getMessage()));
        } finally {
            searching.remove(source);
        }
    }

    /** Removes an address from the sources that are registries. */
    void unregister(URI url) {
        for (SeedSource source : sources) {
            context.threads()
                    .execute(
                            () -> {
                                try {
                                    source.remove(url);
                                } catch (IOException | RuntimeException e) {
                                    log.debug(url + " stays in " + source, e);
                                }
                            });
        }
    }

    synchronized void dialDue() {
        if (!enabled) {
            return;
        }
        for (Seed seed : book.takeDue(peers::isLinked)) {
            DialledLink link = new DialledLink(context, seed, peers, events);
            links.add(link);
            context.threads().execute(() -> run(seed, link));
        }
    }

    private void run(Seed seed, DialledLink link) {
        boolean answered = false;
        try {
            Member member = link.open().member();
            answered = true;
            book.answered(seed, member);
            log.solved(seed.toString(), seed + " answers now, as node " + member.node());
            link.detour()
                    .ifPresent(
                            text ->
                                    log.warn(
                                            "TCP " + seed,
                                            "the link to " + seed + " " + LogText.of(text)));
            link.read();
        } catch (PeerRefusedException e) {
            context.counters().refused.increment();
            log.refusal(seed.toString(), e);
        } catch (IOException | RuntimeException e) {
            if (answered || !link.isOpen()) {
                log.debug("the link to " + seed + " has ended", e);
            } else {
                failed(seed, e);
            }
        } finally {
            link.close();
            links.remove(link);
            if (book.ended(seed, answered)) {
                unregister(seed.url());
            }
        }
        dialDue();
    }

    private void failed(Seed seed, Exception failure) {
        context.counters().failedDials.increment();
        if (book.isExcused(seed) && !(failure instanceof SSLException)) {
            log.debug(seed + " has stopped in order, and is not back yet", failure);
            return;
        }
        String reason;
        if (failure instanceof MpregException refused
                && (refused.code() != ErrorCode.UNAVAILABLE
                        || refused.details().containsKey("status"))) {
            reason =
                    "HTTP "
                            + refused.details().getOrDefault("status", 401)
                            + "; is MPREG running there, with mpreg.cluster.url set?";
        } else if (failure instanceof EOFException || failure instanceof MpregException) {
            reason = String.valueOf(failure.getMessage());
        } else {
            reason = ReadingSocket.explain(seed.url(), failure);
        }
        // A server that starts later than this one must not hide a wrong trust store.
        String key = failure instanceof SSLException ? "TLS " + seed : seed.toString();
        log.warn(
                key,
                seed
                        + " does not answer; node "
                        + context.self().member().node()
                        + " keeps trying: "
                        + LogText.of(reason));
    }

    void closeLinks() {
        links.forEach(DialledLink::close);
    }
}
