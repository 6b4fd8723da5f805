package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code cache}. */
@Command(name = "cache", description = "Cache regions and their entries.")
public final class CacheCommands extends BaseCommand {
    public CacheCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists regions.")
    void ls(@Mixin ListOptions options) {
        terminal.table(
                rest().list("regions", options.query(), options.limit),
                new Table()
                        .texts("region")
                        .numbers("entries")
                        .number("memory", "bytes", Formats::size)
                        .numbers("hits", "misses", "evictions", "refusals", "invalidations"));
    }

    @Command(description = "Shows the settings of a region.")
    void show(@Parameters(paramLabel = "REGION") String region) {
        terminal.details(rest().get(RestClient.path("regions", region), Row.of()));
    }

    @Command(description = "Shows an entry, or its last invalidation.")
    void get(
            @Parameters(paramLabel = "REGION") String region,
            @Parameters(paramLabel = "KEY") String key) {
        terminal.details(
                rest().get(
                                RestClient.path("regions", region, "entries", key),
                                Row.of("payload", true)));
    }

    @Command(description = "Stores an entry.")
    void put(
            @Parameters(index = "0", paramLabel = "REGION") String region,
            @Parameters(index = "1", paramLabel = "KEY") String key,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            paramLabel = "VALUE",
                            description = PayloadSource.ARGUMENT)
                    @Nullable String value,
            @Mixin PayloadSource source,
            @Option(names = "--ttl", description = "The time to live.") @Nullable Duration ttl,
            @Option(names = "--tag", description = "A tag; may be repeated.")
                    @Nullable List<String> tags) {
        Payload payload = source.whole(terminal, value);
        PutOptions options =
                tags == null ? PutOptions.NONE : PutOptions.NONE.tags(tags.toArray(String[]::new));
        PutReceipt receipt =
                client().cache(region)
                        .put(key, payload, ttl == null ? options : options.timeToLive(ttl));
        if (!receipt.stored()) {
            throw CommandFailure.of(
                    ErrorCode.CONFLICT.id(), "region " + region + " has not stored the entry");
        }
        terminal.result(
                Row.of("region", region, "key", key, "stored", true),
                "Stored " + key + " in " + region + ".");
    }

    @Command(description = "Drops entries by key, tag or pattern.")
    void invalidate(
            @Parameters(paramLabel = "REGION") String region,
            @Option(names = "--key") @Nullable String key,
            @Option(names = "--tag") @Nullable String tag,
            @Option(names = "--pattern") @Nullable String pattern) {
        Row body = Row.of("key", key, "tag", tag, "pattern", pattern);
        if (body.fields().size() != 1) {
            throw CommandFailure.wrongUse("give one of --key, --tag and --pattern");
        }
        Row reply = rest().send("POST", RestClient.path("regions", region, "invalidate"), body);
        terminal.result(
                reply,
                "Invalidated " + Formats.count((long) reply.number("invalidated"), "key") + ".");
    }
}
