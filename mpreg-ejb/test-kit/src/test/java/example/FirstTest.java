package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregClient;
import io.mpreg.test.MpregTestExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(MpregTestExtension.class)
class FirstTest {
    @Test
    void adds(MpregClient mpreg) {
        assertEquals(3, mpreg.rpc().call("mpreg.add", 1, 2).as(Integer.class));
    }
}
