package io.mpreg.jms.message;

import static io.mpreg.jms.message.Transit.pass;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotReadableException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BodiesTest {

    private static final List<Object> ITEMS =
            Arrays.asList(
                    true,
                    Byte.MIN_VALUE,
                    Short.MIN_VALUE,
                    '\ud83d',
                    Integer.MIN_VALUE,
                    Long.MIN_VALUE,
                    0.1f,
                    Float.MIN_VALUE,
                    Float.NaN,
                    -0.0f,
                    0.1,
                    Double.MAX_VALUE,
                    Double.MIN_VALUE,
                    Double.NEGATIVE_INFINITY,
                    -0.0,
                    "\"17\"\n",
                    null,
                    new byte[] {-1, 0},
                    new byte[0]);

    private interface Read {
        Object from(MapMessage message, String name) throws JMSException;
    }

    @Test
    void aValueIsReadOnlyAsTheTypesOfTheSpecificationsTable() throws JMSException {
        List<Read> reads =
                List.of(
                        MapMessage::getBoolean,
                        MapMessage::getByte,
                        MapMessage::getShort,
                        MapMessage::getChar,
                        MapMessage::getInt,
                        MapMessage::getLong,
                        MapMessage::getFloat,
                        MapMessage::getDouble,
                        MapMessage::getString,
                        MapMessage::getBytes);
        Object[][] table = {
            {true, "x.......x."},
            {(byte) 1, ".xx.xx..x."},
            {(short) 1, "..x.xx..x."},
            {'1', "...x....x."},
            {1, "....xx..x."},
            {1L, ".....x..x."},
            {1f, "......xxx."},
            {1d, ".......xx."},
            {"1", "xxx.xxxxx."},
            {new byte[1], ".........x"},
            {null, "xNN0NN00xx"}
        };
        for (Object[] row : table) {
            MapMessage message = new MpregMapMessage();
            message.setObject("v", row[0]);
            StringBuilder outcomes = new StringBuilder();
            reads.forEach(read -> outcomes.append(outcome(read, message)));
            assertThat(outcomes.toString()).as("%s", row[0]).isEqualTo(row[1]);
        }
    }

    private static char outcome(Read read, MapMessage message) {
        try {
            read.from(message, "v");
            return 'x';
        } catch (JMSException e) {
            return e instanceof MessageFormatException ? '.' : '?';
        } catch (RuntimeException e) {
            return e instanceof NumberFormatException
                    ? 'N'
                    : e instanceof NullPointerException ? '0' : '?';
        }
    }

    @Test
    void itemsKeepTheirTypesAndExactValues() throws JMSException {
        MapMessage map = new MpregMapMessage();
        StreamMessage stream = new MpregStreamMessage();
        for (int i = 0; i < ITEMS.size(); i++) {
            map.setObject("item " + i, ITEMS.get(i));
            stream.writeObject(ITEMS.get(i));
        }

        MapMessage receivedMap = pass(map, MapMessage.class);
        StreamMessage receivedStream = pass(stream, StreamMessage.class);

        for (int i = 0; i < ITEMS.size(); i++) {
            assertThat(receivedMap.itemExists("item " + i)).isTrue();
            assertThat(receivedMap.getObject("item " + i)).isEqualTo(ITEMS.get(i));
            assertThat(receivedStream.readObject()).isEqualTo(ITEMS.get(i));
        }
        assertThatThrownBy(receivedStream::readObject).isInstanceOf(MessageEOFException.class);
    }

    @Test
    void aStreamStaysAtAnItemThatCouldNotBeRead() throws JMSException {
        StreamMessage stream = new MpregStreamMessage();
        stream.writeString("many");
        assertThatThrownBy(stream::readString).isInstanceOf(MessageNotReadableException.class);
        stream.reset();

        assertThatThrownBy(stream::readInt).isInstanceOf(NumberFormatException.class);
        assertThatThrownBy(stream::readChar).isInstanceOf(MessageFormatException.class);
        assertThat(stream.readString()).isEqualTo("many");
        assertThatThrownBy(() -> stream.writeInt(1))
                .isInstanceOf(MessageNotWriteableException.class);
    }

    @Test
    void theBytesOfAStreamAreReadInPiecesUntilTheirEnd() throws JMSException {
        StreamMessage stream = new MpregStreamMessage();
        stream.writeBytes(new byte[] {1, 2, 3});
        stream.writeBytes(new byte[] {4, 5});
        stream.writeBytes(new byte[0]);
        stream.writeObject(null);
        stream.writeBytes(new byte[] {6, 7});
        stream.writeInt(8);
        stream.reset();
        byte[] two = new byte[2];

        assertThat(stream.readBytes(two)).isEqualTo(2);
        assertThatThrownBy(stream::readObject).isInstanceOf(MessageFormatException.class);
        assertThat(stream.readBytes(two)).isEqualTo(1);
        assertThat(two).containsExactly(3, 2);
        for (int expected : new int[] {2, -1, 0, -1, 2}) {
            assertThat(stream.readBytes(two)).isEqualTo(expected);
        }
        assertThat(stream.readInt()).isEqualTo(8);
    }

    @Test
    void bytesHaveTheFormatOfDataOutput() throws JMSException, IOException {
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(expected);
        out.writeUTF("\u20ac\0".repeat(40));
        out.writeBoolean(true);
        out.writeShort(-2);
        out.writeChar('c');
        out.writeDouble(0.5);
        BytesMessage bytes = new MpregBytesMessage();
        for (Object value : List.of("\u20ac\0".repeat(40), true, (short) -2, 'c', 0.5)) {
            bytes.writeObject(value);
        }

        assertThat(Transit.payload(bytes))
                .isEqualTo(new Payload("application/octet-stream", expected.toByteArray()));
        BytesMessage received = pass(bytes, BytesMessage.class);
        assertThat(received.readUTF()).isEqualTo("\u20ac\0".repeat(40));
        assertThat(received.readBoolean()).isTrue();
        assertThat(received.readUnsignedShort()).isEqualTo(0xFFFE);
        assertThat(received.readChar()).isEqualTo('c');
        assertThat(received.readDouble()).isEqualTo(0.5);
        assertThat(received.readBytes(new byte[1])).isEqualTo(-1);
    }

    @Test
    void bytesStayWhereAReadBeyondTheirEndBegan() throws JMSException {
        BytesMessage bytes = new MpregBytesMessage();
        bytes.writeShort((short) 9);
        assertThatThrownBy(bytes::getBodyLength).isInstanceOf(MessageNotReadableException.class);
        bytes.reset();

        assertThatThrownBy(bytes::readInt).isInstanceOf(MessageEOFException.class);
        assertThatThrownBy(bytes::readUTF).isInstanceOf(MessageEOFException.class);
        assertThat(bytes.readShort()).isEqualTo((short) 9);
        assertThat(bytes.getBodyLength()).isEqualTo(2);
    }

    @Test
    void noChangeOfAMessageReachesOneThatWasSentOrThatOthersReceive() throws JMSException {
        BytesMessage bytes = new MpregBytesMessage();
        bytes.writeByte((byte) 1);
        Payload sent = Transit.payload(bytes);
        bytes.writeByte((byte) 2);

        BytesMessage received = (BytesMessage) Transit.receive(sent, io.mpreg.api.Headers.NONE);
        received.getBody(byte[].class)[0] = 3;
        received.clearBody();
        received.writeByte((byte) 4);

        assertThat(sent.bytes()).containsExactly(1);
        assertThat(bytes.getBody(byte[].class)).containsExactly(1, 2);

        byte[] item = {5};
        MapMessage map = new MpregMapMessage();
        map.setBytes("b", item);
        item[0] = 6;
        map.getBytes("b")[0] = 7;
        assertThat(map.getBytes("b")).containsExactly(5);
    }

    @Test
    void bodyAndPropertiesOfAReceivedMessageAreReadOnlyUntilEachIsCleared() throws JMSException {
        TextMessage received = pass(new MpregTextMessage("a", false), TextMessage.class);

        assertThatThrownBy(() -> received.setText("b"))
                .isInstanceOf(MessageNotWriteableException.class);
        received.clearBody();
        received.setText("b");
        assertThatThrownBy(() -> received.setIntProperty("p", 1))
                .isInstanceOf(MessageNotWriteableException.class);
        received.clearProperties();
        received.setIntProperty("p", 1);

        assertThat(received.getText()).isEqualTo("b");
        assertThat(received.getLongProperty("p")).isEqualTo(1);
    }

    @Test
    void anEmptyBodyIsNullAsAnyTypeAndAStreamIsOfNone() throws JMSException {
        for (Message empty :
                List.of(
                        new MpregMessage(),
                        new MpregTextMessage(),
                        new MpregBytesMessage(),
                        new MpregMapMessage(),
                        new MpregObjectMessage(ObjectFilter.DEFAULT))) {
            Message received = pass(empty, empty.getClass());
            assertThat(received).hasSameClassAs(empty);
            assertThat(received.isBodyAssignableTo(Integer.class)).isTrue();
            assertThat(received.getBody(Integer.class)).isNull();
        }
        Message stream = pass(new MpregStreamMessage(), StreamMessage.class);
        assertThat(stream.isBodyAssignableTo(Object.class)).isFalse();
        assertThatThrownBy(() -> stream.getBody(Object.class))
                .isInstanceOf(MessageFormatException.class);
    }

    @Test
    void aMapIsAssignableToMapAndToNoSubtype() throws JMSException {
        MapMessage map = new MpregMapMessage();
        map.setInt("n", 1);

        assertThat(map.getBody(Object.class)).isEqualTo(Map.of("n", 1));
        assertThat(map.isBodyAssignableTo(Map.class)).isTrue();
        assertThat(map.isBodyAssignableTo(HashMap.class)).isFalse();
        assertThatThrownBy(() -> map.getBody(String.class))
                .isInstanceOf(MessageFormatException.class)
                .hasMessageContaining("ask for java.util.Map");
    }
}
