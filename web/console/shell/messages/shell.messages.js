// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./shell.en.js";
import { ko } from "./shell.ko.js";

export const messages = catalogue(en, ko);
