"""Runs a command in a pseudo-terminal and answers its prompts.

The arguments are a JSON list of [pattern, answer] pairs, followed by the command. Each pattern is searched for in the
output after the previous answer. An optional third item is a command that runs while that question is open. The script
prints the terminal's output, and reports the command's exit code.
"""

import json
import os
import pty
import re
import select
import subprocess
import sys

SILENT_S = 60

questions, command = json.loads(sys.argv[1]), sys.argv[2:]
pid, terminal = pty.fork()
if pid == 0:
    # With CI set, commands ask nothing, so the test run's own variable must not reach them.
    os.environ['CI'] = os.environ.get('CI_AT_TERMINAL', '')
    os.execvp(command[0], command)

shown, seen = '', 0
while select.select([terminal], [], [], SILENT_S)[0]:
    try:
        chunk = os.read(terminal, 4096)
    except OSError:
        break
    if not chunk:
        break
    shown += chunk.decode(errors='replace')
    found = re.search(questions[0][0], shown[seen:]) if questions else None
    if found:
        seen = len(shown)
        _, answer, *meanwhile = questions.pop(0)
        if meanwhile:
            subprocess.run(meanwhile[0], check=True, stdout=subprocess.DEVNULL)
        os.write(terminal, (answer + '\r').encode())
sys.stdout.write(shown)
sys.stdout.flush()
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
