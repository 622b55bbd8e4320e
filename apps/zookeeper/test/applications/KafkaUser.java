import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

/** Uses the Kafka brokers that the argument names. It answers each command on its input with one line. */
public class KafkaUser {
  static final String TOPIC = "orders";
  static final List<String> TOPICS = List.of(TOPIC);
  static final Map<String, Object> settings = new HashMap<>();
  static int produced = 0;

  static Object produce() throws Exception {
    try (var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer())) {
      var receipts = new ArrayList<java.util.concurrent.Future<?>>();
      for (int end = produced + 100; produced < end; produced++)
        receipts.add(producer.send(new ProducerRecord<>(TOPIC, produced, produced)));
      for (var receipt : receipts) receipt.get();
    }
    return produced;
  }

  /** Reads as a new group, until every record that was produced has come. */
  static Object consume() {
    var own = new HashMap<>(settings);
    own.put("group.id", UUID.randomUUID().toString());
    own.put("auto.offset.reset", "earliest");
    var values = new HashSet<Integer>();
    try (var consumer = new KafkaConsumer<>(own, new IntegerDeserializer(), new IntegerDeserializer())) {
      consumer.subscribe(TOPICS);
      for (int polls = 0; polls < 600 && values.size() < produced; polls++)
        for (var record : consumer.poll(Duration.ofMillis(200))) values.add(record.value());
    }
    return values.size();
  }

  static Object answer(Admin admin, String command) throws Exception {
    return switch (command) {
      case "brokers" -> admin.describeCluster().nodes().get().size();
      case "controller" -> admin.describeCluster().controller().get().id();
      case "topics" -> admin.listTopics().names().get().size();
      case "create" -> admin.createTopics(List.of(new NewTopic(TOPIC, 4, (short) 2))).numPartitions(TOPIC).get();
      case "delete" -> admin.deleteTopics(TOPICS).all().thenApply(nothing -> "deleted").get();
      case "in-sync" -> admin.describeTopics(TOPICS).allTopicNames().get().get(TOPIC).partitions().stream()
          .mapToInt(partition -> partition.isr().size()).sum();
      case "produce" -> produce();
      case "consume" -> consume();
      default -> throw new IllegalArgumentException(command);
    };
  }

  public static void main(String[] args) {
    settings.put("bootstrap.servers", args[0]);
    var admin = Admin.create(settings);
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      try {
        System.out.println(answer(admin, input.nextLine()));
      } catch (Exception error) {
        System.out.println(error.toString().replace('\n', ' '));
      }
    }
  }
}
