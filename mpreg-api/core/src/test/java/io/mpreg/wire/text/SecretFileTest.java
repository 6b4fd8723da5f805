package io.mpreg.wire.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {
    @TempDir Path folder;

    private SecretFile file(byte[] content) throws IOException {
        return new SecretFile("key", Files.write(folder.resolve("secret"), content).toString());
    }

    private SecretFile file(String text) throws IOException {
        return file(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void quotesAndSignsBelongToAPassword() throws IOException {
        assertThat(file("\n \"a # b; c\"\r\n\r\n").text()).isEqualTo("\"a # b; c\"");
        assertThat(file("\n").text()).isEmpty();
    }

    @Test
    void aSharedKeyMayBeBinaryOrHaveSeveralLines() throws IOException {
        assertThat(file(new byte[] {1, -1, 0, '\r', '\n', -128, '\n'}).bytes())
                .containsExactly(1, -1, 0, '\r', '\n', -128);
        assertThat(file("ü\r\nb\r\n").bytes()).asString(StandardCharsets.UTF_8).isEqualTo("ü\nb");
    }

    @Test
    void aFolderAndAHugeFileAreRefused() throws IOException {
        assertThatThrownBy(new SecretFile("key", folder.toString())::text)
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContainingAll("key", "no readable file");
        assertThatThrownBy(file(new byte[2 << 20])::bytes).hasMessageContaining("1 MiB");
    }
}
