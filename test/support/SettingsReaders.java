import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.yaml.snakeyaml.Yaml;

/**
 * Reads texts as applications do. Each input line is `yaml` or `properties`, and a text in Base64. It gets two lines of
 * output: the settings by SnakeYAML or java.util.Properties, and those by Spring Boot. A line is `!` if the reader
 * fails, or else keys and values in Base64, separated by commas. A key starts with the number of its document.
 */
public class SettingsReaders {
  interface Reader {
    void read(List<String> settings) throws Exception;
  }

  public static void main(String[] args) throws Exception {
    var input = new BufferedReader(new InputStreamReader(System.in));
    var output = new PrintWriter(System.out);

    for (String line = input.readLine(); line != null; line = input.readLine()) {
      boolean isYaml = line.startsWith("yaml");
      byte[] bytes = Base64.getDecoder().decode(line.substring(line.indexOf(' ') + 1));
      PropertySourceLoader loader = isYaml ? new YamlPropertySourceLoader() : new PropertiesPropertySourceLoader();

      output.println(format(isYaml ? settings -> readYaml(bytes, settings) : settings -> readProperties(bytes, settings)));
      output.println(format(settings -> readWithSpring(loader, bytes, settings)));
    }
    output.flush();
  }

  static String format(Reader reader) {
    var settings = new ArrayList<String>();
    try {
      reader.read(settings);
    } catch (Exception e) {
      return "!";
    }
    settings.replaceAll(text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    return String.join(",", settings);
  }

  static void readYaml(byte[] bytes, List<String> settings) {
    int number = 0;
    for (Object document : new Yaml().loadAll(new ByteArrayInputStream(bytes))) {
      if (document != null) flatten(++number + " ", document, settings);
    }
  }

  static void flatten(String key, Object value, List<String> settings) {
    if (value instanceof Map<?, ?> map && (!map.isEmpty() || key.endsWith(" "))) {
      map.forEach((name, child) -> {
        String dot = key.endsWith(" ") || String.valueOf(name).startsWith("[") ? "" : ".";
        flatten(key + dot + name, child, settings);
      });
    } else if (value instanceof List<?> list && !list.isEmpty()) {
      for (int i = 0; i < list.size(); i++) flatten(key + "[" + i + "]", list.get(i), settings);
    } else {
      settings.add(key);
      settings.add(value == null ? "null" : value.getClass().getSimpleName() + " " + value);
    }
  }

  static void readProperties(byte[] bytes, List<String> settings) throws Exception {
    var properties = new Properties();
    properties.load(new ByteArrayInputStream(bytes));
    properties.forEach((key, value) -> flatten("1 " + key, value, settings));
  }

  static void readWithSpring(PropertySourceLoader loader, byte[] bytes, List<String> settings) throws Exception {
    int number = 0;
    for (var source : loader.load("value", new ByteArrayResource(bytes) {
      @Override
      public String getFilename() {
        return "value";
      }
    })) {
      number++;
      for (String key : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
        settings.add(number + " " + key);
        settings.add(String.valueOf(source.getProperty(key)));
      }
    }
  }
}
