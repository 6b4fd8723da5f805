package io.mpreg.engine.federation.graph;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The announcements and withdrawals that a cluster sends to a neighbour at once. Readers skip
 * unknown entries and trailing bytes.
 *
 * @param announced new or changed paths
 * @param withdrawn the destinations to which the sender announces no path any more
 */
record PathUpdate(List<Announcement> announced, List<String> withdrawn) {

    private static final int ANNOUNCEMENT = 1;
    private static final int WITHDRAWAL = 2;
    private static final double SCALE = 1_000;
    private static final long MAX_MILLIS = 3_600_000;
    private static final int MAX_TEXT = 1_024;
    private static final Pattern NAME = Pattern.compile("[\\w-]{1,64}");

    boolean isEmpty() {
        return announced.isEmpty() && withdrawn.isEmpty();
    }

    /** Encodes the update, with the sender at the head of each path. */
    byte[] encode(String sender, long now) {
        BinaryWriter out = new BinaryWriter();
        withdrawn.forEach(cluster -> out.begin(WITHDRAWAL).text(cluster).end());
        for (Announcement one : announced) {
            out.begin(ANNOUNCEMENT).number(one.path().size() + 1L).text(sender);
            one.path().forEach(out::text);
            out.number(one.epoch()).number(Math.max(0, one.expiresAt() - now) / 1_000_000);
            out.number(one.links().size());
            one.links().forEach((peer, metrics) -> write(out.text(peer), metrics));
            out.list(one.rules(), PathUpdate::write).end();
        }
        return out.toBytes();
    }

    private static void write(BinaryWriter out, EdgeMetrics link) {
        for (double value :
                new double[] {
                    link.latency(),
                    link.jitter(),
                    link.reliability(),
                    link.loss(),
                    link.utilisation()
                }) {
            out.number(Math.round(value * SCALE));
        }
        out.flag(link.unsteady());
    }

    private static void write(RuleOutline rule, BinaryWriter out) {
        out.text(rule.id()).text(rule.pattern().value()).texts(rule.kinds()).texts(rule.targets());
        out.text(rule.fromPrefix()).text(rule.toPrefix());
    }

    /**
     * Decodes an update.
     *
     * @throws MpregException {@link ErrorCode#PROTOCOL} if it is malformed or a path is forged
     */
    static PathUpdate decode(String sender, byte[] bytes, long now) {
        List<Announcement> announced = new ArrayList<>();
        List<String> withdrawn = new ArrayList<>();
        try {
            BinaryReader in = new BinaryReader(bytes, 0, bytes.length, null);
            for (int type = in.next(); type >= 0; type = in.next()) {
                if (type == ANNOUNCEMENT) {
                    announced.add(announcement(sender, in, now));
                } else if (type == WITHDRAWAL) {
                    withdrawn.add(name(in));
                }
            }
        } catch (BinaryException | MpregRequestException e) {
            throw MpregException.of(
                    ErrorCode.PROTOCOL,
                    "cluster " + sender + " sent an invalid announcement: " + e.getMessage(),
                    Map.of(),
                    e);
        }
        return new PathUpdate(announced, withdrawn);
    }

    private static Announcement announcement(String sender, BinaryReader in, long now) {
        List<String> path = names(in);
        if (path.indexOf(sender) != 0 || Set.copyOf(path).size() < path.size()) {
            throw new BinaryException("a path must start at its sender and name no cluster twice");
        }
        String destination = path.get(path.size() - 1);
        long epoch = in.number();
        long expiresAt = now + Math.min(MAX_MILLIS, in.number()) * 1_000_000;
        SortedMap<String, EdgeMetrics> links = new TreeMap<>();
        for (long left = in.number(); left > 0; left--) {
            links.put(
                    name(in),
                    new EdgeMetrics(
                            value(in, MAX_MILLIS),
                            value(in, MAX_MILLIS),
                            value(in, 1),
                            value(in, 1),
                            value(in, 1),
                            in.flag()));
        }
        links.remove(destination);
        return new Announcement(
                destination, path, epoch, expiresAt, links, in.list(PathUpdate::rule));
    }

    private static RuleOutline rule(BinaryReader in) {
        return new RuleOutline(
                text(in), TopicPattern.of(in.text()), names(in), names(in), text(in), text(in));
    }

    private static double value(BinaryReader in, long max) {
        return Math.min((double) max, in.number() / SCALE);
    }

    private static List<String> names(BinaryReader in) {
        return in.list(PathUpdate::name);
    }

    private static String name(BinaryReader in) {
        String name = in.text();
        if (!NAME.matcher(name).matches()) {
            throw new BinaryException("a name must have 1 to 64 letters, digits, '_' and '-'");
        }
        return name;
    }

    private static String text(BinaryReader in) {
        String text = in.text();
        if (text.length() > MAX_TEXT || text.chars().anyMatch(Character::isISOControl)) {
            throw new BinaryException("a text of a rule is too long or has control characters");
        }
        return text;
    }
}
