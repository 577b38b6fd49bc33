"""Compile faults into the product, each behind a switch that can be turned on between two runs of a test."""

import ast
import builtins
from collections.abc import Callable, Sequence
from importlib.machinery import SourceFileLoader
from types import CodeType

import jinja2
from jinja2 import nodes

from tests.support.mutations.faults import Change, Fault, list_changes, list_template_conditions

SWITCH = "is_fault_on"  # the name by which the compiled code asks


class Switches:
    """Knows which faults are turned on, and which of them the running test has reached."""

    def __init__(self, faults: Sequence[Fault], is_paused: Callable[[], bool]) -> None:
        self.faults = faults
        self.is_paused = is_paused
        self.turned_on: set[Fault] = set()
        self.reached: set[Fault] = set()

    def is_on(self, index: int) -> bool:
        fault = self.faults[index]
        if fault not in self.turned_on or self.is_paused():
            return False
        self.reached.add(fault)
        return True

    def find_indexes(self, file: str | None) -> dict[int, int]:
        """Map the number of each drawn fault within a file to its index in `faults`."""
        return {fault.number: index for index, fault in enumerate(self.faults) if str(fault.file) == file}

    def install(self) -> None:
        """Change how modules and templates are compiled. Call this before the product is imported."""
        setattr(builtins, SWITCH, self.is_on)
        self._patch_imports()
        self._patch_templates()

    def _patch_imports(self) -> None:
        get_code = SourceFileLoader.get_code

        def get_switched_code(loader: SourceFileLoader, name: str) -> CodeType | None:
            indexes = self.find_indexes(loader.path)
            if not indexes:
                return get_code(loader, name)
            module = ast.parse(loader.get_source(name))
            changes = list_changes(module)
            inserter = SwitchInserter([(changes[number], index) for number, index in indexes.items()])
            return compile(ast.fix_missing_locations(inserter.visit(module)), loader.path, "exec", dont_inherit=True)

        SourceFileLoader.get_code = get_switched_code

    def _patch_templates(self) -> None:
        parse = jinja2.Environment._parse

        def parse_with_switches(environment: jinja2.Environment, source: str, name: str, file: str) -> nodes.Template:
            template = parse(environment, source, name, file)
            conditions = list_template_conditions(template)
            for number, index in self.find_indexes(file).items():
                test = conditions[number].test
                switch = nodes.Call(nodes.ImportedName(f"builtins.{SWITCH}"), [nodes.Const(index)], [], None, None)
                conditions[number].test = nodes.CondExpr(switch, nodes.Not(test), test).set_lineno(test.lineno)
            return template.set_environment(environment)

        jinja2.Environment._parse = parse_with_switches
        # A stored template has no switches, and one with switches must not be stored.
        jinja2.BytecodeCache.get_bucket = lambda cache, environment, *_: jinja2.bccache.Bucket(environment, "", "")
        jinja2.BytecodeCache.set_bucket = lambda cache, bucket: None


class SwitchInserter(ast.NodeTransformer):
    """Replaces each changed node with a choice between the faulty code and the right one."""

    def __init__(self, changes: list[tuple[Change, int]]) -> None:
        self.changes = changes

    def visit(self, node: ast.AST) -> ast.AST:
        result = self.generic_visit(node)
        for change, index in self.changes:
            if change.node is node:
                switch = ast.Call(ast.Name(SWITCH, ast.Load()), [ast.Constant(index)], [])
                if change.replacement is None:
                    result = ast.If(switch, [ast.Pass()], [result])
                else:
                    result = ast.IfExp(switch, change.replacement, result)
                ast.copy_location(result, node)
        return result
