package io.mpreg.engine.definitions.spi;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The definitions file that a node imports when it starts. */
public record StartFile(Path path, DefinitionsFile content) {

    /** The key of the configuration that names it. */
    public static final String KEY = "mpreg.node.definitions";

    /**
     * Reads the file.
     *
     * @throws MpregConfigException with the line of each problem
     */
    public static StartFile read(Path path) {
        try (InputStream in = Files.newInputStream(path)) {
            return new StartFile(
                    path, DefinitionsFile.read(in.readNBytes(DefinitionsFile.MAX_BYTES + 1)));
        } catch (NoSuchFileException e) {
            throw MpregConfigException.of(List.of(KEY + ": there is no file " + path));
        } catch (IOException e) {
            throw MpregConfigException.of(List.of(KEY + ": " + path + " cannot be read: " + e));
        } catch (MpregException e) {
            throw refusal(path, e);
        }
    }

    /** Returns the failure of a start whose file is refused. */
    public static MpregConfigException refusal(Path path, MpregException cause) {
        List<String> problems =
                new Fields(cause.details())
                        .objects("problems").stream()
                                .map(
                                        one ->
                                                "line "
                                                        + one.whole("line")
                                                        + ": "
                                                        + one.text("message"))
                                .toList();
        return MpregConfigException.of(
                (problems.isEmpty() ? List.of(String.valueOf(cause.getMessage())) : problems)
                        .stream().map(problem -> KEY + ": " + path + ", " + problem).toList());
    }

    /** Returns the settings that it names for each queue. */
    public Map<String, QueueSpec> queues() {
        return content.queues().values().stream()
                .map(queue -> queue.value().spec())
                .collect(Collectors.toUnmodifiableMap(QueueSpec::name, spec -> spec));
    }
}
