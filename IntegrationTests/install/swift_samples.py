"""Writes the samples of the Swift pages into the current folder. Usage: swift_samples.py PAGE…"""

import re
import sys
from pathlib import Path

page = "".join(Path(name).read_text() for name in sys.argv[1:])
for number, sample in enumerate(re.findall(r"^```swift\n(.*?)^```", page, re.MULTILINE | re.DOTALL)):
    if named := re.search(r"^// (\S+\.swift)$", sample, re.MULTILINE):
        file = Path(named[1])
    elif "moduleAliases" in sample:
        file = Path("aliases")
    else:
        file = Path(f"Tests/ManualTests/Sample{number}.swift")
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(sample)
