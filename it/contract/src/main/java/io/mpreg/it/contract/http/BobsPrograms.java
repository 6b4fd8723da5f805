package io.mpreg.it.contract.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.it.contract.Artefacts;
import io.mpreg.it.contract.Node;
import io.mpreg.it.contract.Programs;
import io.mpreg.it.contract.RestClient;
import io.mpreg.it.contract.security.Users;
import io.mpreg.wire.Fields;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The programs of user bob in one folder, with the variables of the manual. */
record BobsPrograms(Path folder) {
    private static final long LIMIT_S = 120;

    /** Sends a request below the API as bob, and returns the body of its success. */
    static Fields request(String method, String path, String body)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                RestClient.send(
                        method, RestClient.API + path, body, "Authorization", Users.basic("bob"));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return RestClient.json(response);
    }

    /** Saves the first block of code after some words of a how-to guide. */
    void save(String guide, String words, String file) throws IOException {
        String page =
                Files.readString(
                        Artefacts.built("mpreg.test.manual")
                                .toPath()
                                .resolveSibling("how-to/" + guide));
        Matcher block =
                Pattern.compile("(?s)" + Pattern.quote(words) + ".*?```\\w+\n(.*?)```")
                        .matcher(page);
        assertThat(block.find()).as(words).isTrue();
        Files.writeString(folder.resolve(file), block.group(1));
    }

    Process start(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, program.contains(File.separator) ? program : Programs.find(program));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("output").toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "MPREG_API",
                                Node.http() + RestClient.API,
                                "MPREG_URL",
                                Node.webSocket(),
                                "MPREG_LOGIN",
                                "bob:bob-secret",
                                "no_proxy",
                                "*"));
        return builder.start();
    }

    /** Returns the output of the last program so far. */
    String output() throws IOException {
        return Files.readString(folder.resolve("output"));
    }

    /** Runs a program, which must succeed, and returns its output. */
    String run(String program, String... arguments) throws IOException, InterruptedException {
        Process process = start(program, arguments);
        try {
            assertThat(process.waitFor(LIMIT_S, TimeUnit.SECONDS)).as(program).isTrue();
            assertThat(process.exitValue()).as(output()).isZero();
            return output();
        } finally {
            stop(process);
        }
    }

    static void stop(Process process) throws InterruptedException {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().waitFor();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
